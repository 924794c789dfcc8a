# What a machine has more that runs units: systemd, and a Docker engine of its own. A machine image of one's own begins here:
# FROM seatrial/fleet-base.
# nftables and ping are not for machines: with them this serves in place of images/hands, which then need not be built.
# procps, curl and sudo are for units, which say `ExecStop=/bin/kill $MAINPID` and ask their app whether it is up. Not so sysctl: the kernel is the host's.
# /bin/sh is bash, as on Fedora CoreOS: units say `sh -c 'source …'`.
# Nothing is started that a machine in a container has no use for, and no generator runs at each boot and each daemon-reload.
# The engine starts when somebody first asks it for something (pod/systemd/start.ts says when earlier).
ARG BASE
FROM ${BASE}
RUN apt-get update -qq \
 && apt-get install -y -qq --no-install-recommends systemd dbus docker.io iptables iproute2 nftables iputils-ping procps curl sudo \
 && rm -rf /var/lib/apt/lists/* /lib/systemd/system-generators/* /sbin/sysctl \
    /etc/systemd/system/*.wants/* /lib/systemd/system/multi-user.target.wants/* /lib/systemd/system/sysinit.target.wants/* \
    /lib/systemd/system/timers.target.wants/* /lib/systemd/system/sockets.target.wants/systemd-initctl.socket \
    /lib/systemd/system/sockets.target.wants/systemd-journald-audit.socket \
 && ln -sf bash /bin/sh \
 && systemctl set-default multi-user.target \
 && systemctl enable docker.socket \
 && systemctl mask systemd-remount-fs.service \
 && mkdir -p /etc/containerd \
 && printf 'version = 2\ndisabled_plugins = ["io.containerd.grpc.v1.cri"]\n' > /etc/containerd/config.toml

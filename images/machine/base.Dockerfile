# What changes seldom: Node and the production packages. bin/ holds the Node binary where BASE has none, else nothing.
# A machine image of one's own may begin here (FROM seatrial/machine-base), for machines that run no units.
ARG BASE
FROM ${BASE}
# Node needs libatomic, which its own image has and a bare Debian has not.
RUN ldconfig -p | grep -q libatomic.so.1 \
 || { apt-get update -qq && apt-get install -y -qq --no-install-recommends libatomic1 && rm -rf /var/lib/apt/lists/*; }
COPY bin/ /usr/local/bin/
COPY opt/ /opt/
ENV NODE_ENV=production
WORKDIR /opt/seatrial
CMD []

module seatrial/chaos/locksmithctl

go 1.27.0

tool github.com/flatcar-linux/locksmith/locksmithctl

require (
	github.com/coreos/go-semver v0.3.0 // indirect
	github.com/coreos/go-systemd v0.0.0-20191104093116-d3cd4ed1dbcf // indirect
	github.com/coreos/pkg v0.0.0-20180928190104-399ea9e2e55f // indirect
	github.com/flatcar-linux/locksmith v0.7.0 // indirect
	github.com/godbus/dbus v4.1.0+incompatible // indirect
	github.com/godbus/dbus/v5 v5.0.3 // indirect
	github.com/hashicorp/errwrap v1.1.0 // indirect
	github.com/json-iterator/go v1.1.7 // indirect
	github.com/modern-go/concurrent v0.0.0-20180306012644-bacd9c7ef1dd // indirect
	github.com/modern-go/reflect2 v1.0.1 // indirect
	github.com/rkt/rkt v1.30.0 // indirect
	go.etcd.io/etcd v0.0.0-00010101000000-000000000000 // indirect
	golang.org/x/net v0.0.0-20201031054903-ff519b6c9102 // indirect
)

replace (
	go.etcd.io/etcd => go.etcd.io/etcd v0.5.0-alpha.5.0.20200824191128-ae9734ed278b
	google.golang.org/grpc => google.golang.org/grpc v1.29.1
)

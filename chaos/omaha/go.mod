module seatrial/chaos/omaha

go 1.27.0

require (
	github.com/flatcar/go-omaha v0.0.2-0.20251014063321-4998849bd39c
	github.com/kinvolk/nebraska/updater v0.0.0-20220324162709-c5f72decb5ad
)

require (
	github.com/blang/semver/v4 v4.0.0 // indirect
	github.com/google/uuid v1.3.0 // indirect
	github.com/kinvolk/go-omaha v0.0.2-0.20210913111157-799c84c6ec9e // indirect
)

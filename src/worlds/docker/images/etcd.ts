// The etcd server's image. To move to another release: change the version here and in images/etcd/go.mod, then
// `go mod tidy` in that folder; a test holds the two together.
import type { Upstream } from './upstream.ts'

export const ETCD_VERSION = '3.7.5'

const image = (version: string): Upstream => ({
  image: 'etcd',
  name: `seatrial/etcd:${version}`,
  from: `quay.io/coreos/etcd:v${version}`,
  goPackage: '.',
  ldflags: '',
  binary: 'etcd',
})

export const etcd = image(ETCD_VERSION)

/** Another release, such as `3.5.37`, for who tries that one. */
export const etcdRelease = (version = ETCD_VERSION): Upstream =>
  version === ETCD_VERSION ? etcd : { ...image(version), goModule: `go.etcd.io/etcd/server/v3 v${version}` }

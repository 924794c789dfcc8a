// Wrong on purpose: whether a group requires signatures is asked when a release is published, and not when it is promoted.

import type { Platform } from '../../src/machine/platform.ts'
import { reference } from '../../src/machine/reference.ts'
import { type Catalogue, type CatalogueChange, changed } from '../../src/updates/rollout/catalogue.ts'
import { promote } from '../../src/updates/rollout/release.ts'
import { changeCatalogue } from '../../src/updates/server/admin.ts'

function promoted(catalogue: Catalogue, version: string, channel: string): CatalogueChange {
  const change = promote({ ...catalogue, groups: [] }, version, channel)
  return change.kind === 'changed' ? changed({ ...change.catalogue, groups: catalogue.groups }) : change
}

const platform: Platform = {
  ...reference,
  name: 'promotes-unsigned',
  openUpdates(config) {
    const service = reference.openUpdates(config)
    return {
      ...service,
      admin(what, body) {
        const { channel, version } = body as { readonly channel?: string; readonly version?: string }
        if (what !== 'promote' || channel === undefined || version === undefined) return service.admin(what, body)
        return changeCatalogue((catalogue) => promoted(catalogue, version, channel), `${version} is promoted.`)
      },
    }
  },
}

export default platform

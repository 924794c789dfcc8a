// Wrong on purpose: the update server knows a machine by the boot in which it offered the update first. One that went on with it after
// a reboot, and now waits for the next, counts as one that fell back.

import type { Platform } from '../../src/machine/platform.ts'
import { reference } from '../../src/machine/reference.ts'
import { SERVER_RULES } from '../../src/updates/server/rules.ts'
import { openUpdateService } from '../../src/updates/server/service.ts'

const platform: Platform = {
  ...reference,
  name: 'boot-of-first-offer',
  openUpdates: (config) =>
    openUpdateService(config, {
      ...SERVER_RULES,
      registerEvent: (known, { boot: _, ...event }) => SERVER_RULES.registerEvent(known, event),
      decide(question) {
        const decision = SERVER_RULES.decide(question)
        const { grantedBoot } = question.instance
        if (decision.kind !== 'again' || grantedBoot === undefined) return decision
        return { ...decision, instance: { ...decision.instance, grantedBoot } }
      },
    }),
}

export default platform

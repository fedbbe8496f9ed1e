import { defer } from '../../ui/deferred.tsx'
import { focusSoon } from '../../ui/held-keys/focus-soon.ts'
import type { Feature } from '../../workspace/feature.tsx'
import type { Services } from '../../workspace/services.ts'
import { createPairing, providePairing } from './devices-store.ts'

export function devicesFeature({ bridge, dialogs, layout }: Services): Feature {
  return {
    providers: [providePairing(createPairing(bridge))],
    commands: {
      'devices.open': layout.showDevices,
      // Deferred only now, so that a start does not load it ahead.
      'devices.add-phone': () =>
        dialogs.open(defer(async () => (await import('./phones/add-phone.tsx')).AddPhone)),
      'devices.add': () => {
        layout.showDevices()
        focusSoon(() => document.querySelector<HTMLElement>('.by-address input'))
      },
    },
  }
}

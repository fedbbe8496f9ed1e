import { focusSoon } from '../../ui/held-keys/focus-soon.ts'
import type { Feature } from '../../workspace/feature.tsx'
import type { Services } from '../../workspace/services.ts'
import { createPairing, providePairing } from './devices-store.ts'

export function devicesFeature({ bridge, layout }: Services): Feature {
  return {
    providers: [providePairing(createPairing(bridge))],
    commands: {
      'devices.open': layout.showDevices,
      'devices.add': () => {
        layout.showDevices()
        focusSoon(() => document.querySelector<HTMLElement>('.by-address input'))
      },
    },
  }
}

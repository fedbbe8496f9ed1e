import type { Feature } from '../../workspace/feature.tsx'
import type { Services } from '../../workspace/services.ts'
import { createDevices, provideDevices } from './devices-store.ts'

export function devicesFeature({ bridge, status, layout }: Services): Feature {
  return {
    providers: [provideDevices(createDevices(bridge, status))],
    commands: {
      'devices.open': layout.showDevices,
      'devices.add': () => {
        layout.showDevices()
        requestAnimationFrame(() =>
          document.querySelector<HTMLElement>('.by-address input')?.focus(),
        )
      },
    },
  }
}

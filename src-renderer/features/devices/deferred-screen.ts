import { defer } from '../../ui/deferred.tsx'
// Dialogs outside the screen use these too.
import './phones/phones.css'
import './adding.css'
import './devices.css'

export const DevicesScreen = defer(async () => (await import('./devices-screen.tsx')).DevicesScreen)

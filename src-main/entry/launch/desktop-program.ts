/** The entry of the desktop app's bundle. `quire mcp` takes its device from here too, so that the package holds that code only once. */
import type { Host } from '../cli/command.ts'

export { main } from '../shell/main.ts'

export const loadEngine: Host['loadEngine'] = () => import('../cli/engine/entry.ts')

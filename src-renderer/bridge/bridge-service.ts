import { createService } from '../ui/service.ts'
import type { WindowBridge } from './bridge.ts'

export const [useBridge, provideBridge] = createService<WindowBridge>()

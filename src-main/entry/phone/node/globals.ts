/** The globals of Node that the engine uses. Import this first. */
import { Buffer } from './buffer.ts'

// The search cache is only valid for one version of Unicode. A browser does not tell it, but changes it only with an update.
const unicode = navigator.userAgent.replace(/\D+/g, '.').slice(-40)

Object.assign(globalThis, { Buffer, process: { versions: { unicode } } })

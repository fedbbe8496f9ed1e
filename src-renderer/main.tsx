/** Loads the language before the rest of the window, whose modules translate their texts as they load. */
import { applyLanguage } from './ui/language.ts'

await applyLanguage()
await import('./start.tsx')

import { createStoredFlag } from '../../../ui/stored-flag.ts'

export const hidesToolbar = createStoredFlag('quire.no-toolbar')

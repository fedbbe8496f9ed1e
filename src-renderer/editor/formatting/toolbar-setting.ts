import { createStoredFlag } from '../../ui/stored.ts'

export const hidesToolbar = createStoredFlag('quire.no-toolbar')

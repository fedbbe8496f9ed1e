/** The entry point of the desktop app. It finds Chromium's profile, which holds the code cache, and loads the shell with that cache. */
import { join } from 'node:path'
import type * as Shell from '../shell/main.ts'
import { prepareLaunch } from '../shell/profile.ts'
import { loadCached, writeCaches } from './cached-code.ts'

const built = import.meta.dirname
const launch = prepareLaunch()
const { codeCache } = launch
const { main } = loadCached(join(built, 'desktop/main.cjs'), codeCache ?? undefined) as typeof Shell

main(launch, { built, storeCode: codeCache === null ? async () => undefined : writeCaches })

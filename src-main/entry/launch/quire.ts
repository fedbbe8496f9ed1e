#!/usr/bin/env node
/** The `quire` command. It is built as one small CommonJS file, which Node starts faster than a module. */
import { appVersion } from '../../app/version.ts'
import { runBuiltCli } from './built-cli.ts'

const args = process.argv.slice(2)
if (args.length === 1 && args[0] === '--version') console.log(appVersion)
else void runBuiltCli(import.meta.dirname, args, process.cwd())

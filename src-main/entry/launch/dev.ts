/** `npm run dev`: builds, and runs a headless device. Node's watch mode starts this again after every source change. */
import { join, resolve } from 'node:path'
import './build.ts'
import { runBuiltCli } from './built-cli.ts'

const root = resolve(import.meta.dirname, '../../..')
const local = ['--data-dir', join(root, '.data/dev'), '--peer-host', '127.0.0.1', '--no-discovery']
const cwd = process.env.INIT_CWD ?? root

await runBuiltCli(join(root, 'dist'), ['serve', ...local, ...process.argv.slice(2)], cwd)

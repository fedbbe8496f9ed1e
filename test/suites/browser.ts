import { spawn } from 'node:child_process'
import { once } from 'node:events'
import { chromium } from '@playwright/test'
import { testBrowsers } from '../e2e/support/chromium.ts'
import { playwright } from './programs.ts'

const downloadMsMax = 120_000

export type BrowserSearch = { path: string } | { path: null; reason: string }

export interface BrowserPorts {
  installed(): readonly string[]
  starts(path: string): Promise<boolean>
  download(): Promise<boolean>
}

/** An installed browser that starts, else Playwright's download. */
export async function obtainBrowser(ports: BrowserPorts = realPorts): Promise<BrowserSearch> {
  const tried = new Set<string>()
  const firstThatStarts = async () => {
    for (const path of ports.installed().filter((each) => !tried.has(each))) {
      tried.add(path)
      if (await ports.starts(path)) return path
    }
    return null
  }
  const path =
    (await firstThatStarts()) ?? ((await ports.download()) ? await firstThatStarts() : null)
  if (path !== null) return { path }
  const reason =
    tried.size === 0
      ? 'no browser is installed, and none could be downloaded'
      : `${[...tried].at(-1)} does not start`
  return { path: null, reason }
}

/** Runs a Node program for a limited time. Playwright downloads in a process of its own, which ends with its parent. */
export async function succeedsWithin(args: readonly string[], ms: number): Promise<boolean> {
  const child = spawn(process.execPath, args, { stdio: 'ignore', timeout: ms })
  const [code] = await once(child, 'exit')
  return code === 0
}

const realPorts: BrowserPorts = {
  installed: testBrowsers,
  // A browser may lack its libraries, and Ubuntu's `chromium-browser` may be a script that only asks for a snap.
  async starts(executablePath) {
    const browser = await chromium.launch({ executablePath }).catch(() => null)
    await browser?.close()
    return browser !== null
  },
  download() {
    console.info(
      `No browser was found. Downloading Chromium, for ${downloadMsMax / 1000} s at most…`,
    )
    return succeedsWithin([...playwright, 'install', 'chromium', '--no-shell'], downloadMsMax)
  },
}

/** The manual in the packaged app, on a machine that has no network. */
import { execFileSync } from 'node:child_process'
import { expect } from '@playwright/test'
import { namespacesSkipReason } from '../../lan/namespaces.ts'
import { test as base } from './support/fixture.ts'
import { packagedApp } from './support/packaged.ts'
import { hangMs } from './support/until.ts'

/** A network namespace with nothing but its loopback. */
const test = base.extend<{ namespace: string }>({
  // biome-ignore lint/correctness/noEmptyPattern: Playwright reads a fixture's needs from this pattern.
  namespace: async ({}, use, info) => {
    const reason = namespacesSkipReason()
    info.skip(reason !== null, reason ?? '')
    const name = `quire-offline-${process.pid}`
    execFileSync('ip', ['netns', 'add', name])
    execFileSync('ip', ['-n', name, 'link', 'set', 'lo', 'up'])
    await use(name)
    execFileSync('ip', ['netns', 'delete', name])
  },
})
const eventually = expect.configure({ timeout: hangMs })

test('without a network, Help tells how to add a device and how to restore a backup', async ({
  namespace,
  machine,
}) => {
  const { display } = machine
  const app = machine.start([], { command: [await packagedApp()], namespace, showsPages: true })
  await display.focus(await display.window('Quire'))
  const page = await app.page()
  await eventually(page.locator('.cm-content')).toBeFocused()
  const article = page.getByRole('article')

  await display.keys('F1')
  await eventually(article.getByRole('heading', { name: 'Getting started' })).toBeFocused()
  await display.type('add a device\n')
  await eventually(article.getByText('Type the code within two minutes.')).toBeInViewport()
  const picture = article.getByRole('img', { name: 'The Devices page' })
  await picture.evaluate((image: HTMLImageElement) => image.decode())

  await display.type('restore a backup\n')
  await eventually(article.getByText('beside a backup and choose the notes')).toBeInViewport()
})

import { expect } from '@playwright/test'
import { startGroup } from '../support/headless-device.ts'
import { test } from './support/page-errors.ts'

test('while the device starts the note can be read, and written in as soon as it has started', async ({
  page,
}) => {
  const group = await startGroup(['Laptop'])
  try {
    const device = group.device(0)
    const { body } = await device.call<{ id: string }>('POST', '/v1/notes', { body: 'Milk' })
    // Stands for a long log: only the early calls are answered.
    let held: (() => void)[] | null = []
    await page.routeWebSocket(/./, (socket) => {
      const server = socket.connectToServer()
      socket.onMessage((message) => {
        const { id, call } = JSON.parse(String(message))
        if (call === 'notes/first-text') socket.send(JSON.stringify({ id, answer: 'Milk' }))
        else if (held === null || ['status/alive', 'notes/first'].includes(call))
          server.send(message)
        else held.push(() => server.send(message))
      })
    })
    await page.goto(device.ready.open)
    await expect(page.getByRole('option', { name: 'Milk' })).toBeVisible()
    await page.keyboard.press('ControlOrMeta+p')
    await page.getByRole('combobox').fill('Milk')
    const offered = page.getByRole('dialog').getByRole('option')
    await expect(offered).toHaveText([/^Milk/])
    await page.getByRole('combobox').fill('Bread')
    await expect(page.getByRole('dialog')).toContainText('Loading notes…')
    await expect(offered).toHaveCount(0)
    await page.keyboard.press('Escape')
    await page.getByRole('option', { name: 'Milk' }).click()
    const text = page.locator('.cm-content')
    await expect(text).toHaveText('Milk')
    await expect(text).toHaveAttribute('aria-readonly', 'true')
    await expect(page.getByLabel('Title')).toHaveAttribute('placeholder', 'Milk')
    await text.click()
    for (const send of held) send()
    held = null
    await expect(text).toHaveAttribute('contenteditable', 'true')
    await page.keyboard.press('ControlOrMeta+End')
    await page.keyboard.type(' and eggs')
    const saved = async () => (await device.call('GET', `/v1/notes/${body.id}`)).body.body
    await expect.poll(saved).toBe('Milk and eggs')
  } finally {
    await group.close()
  }
})

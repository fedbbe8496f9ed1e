import { expect } from '@playwright/test'
import { startGroup } from '../support/headless-device.ts'
import { press } from './support/open-note.ts'
import { test } from './support/page-errors.ts'
import { saveAsHtml, whenPrepared } from './support/share-dialog.ts'

const dot =
  'iVBORw0KGgoAAAANSUhEUgAAAAEAAAABCAYAAAAfFcSJAAAADUlEQVR42mP8z8BQDwAEhQGAhKmMIQAAAABJRU5ErkJggg=='

const trip = `---
guide: "[[Ada]]"
---
# Trip </title>

A **bold** ==plan==[^1] with $x^2$, <u onclick="alert(1)">care</u> and [a trap](javascript:alert(1)). %%secret%%

> [!tip]- Folded
> - [x] Shown on paper

| Day | Cost |
| --- | ---: |
|  | \`a\\|b\` |

![[Packing#Clothes]]

<div><script>alert(1)</script><img src="https://example.org/a.png" alt="far"></div>

[^1]: The footnote.

`

test('a note with pasted pictures is printed and saved as HTML, and a property is linked to another', async ({
  page,
  context,
}) => {
  const group = await startGroup(['Laptop'])
  try {
    const device = group.devices[0]!
    await device.call('POST', '/v1/notes', {
      body: '# Packing\n\n## Clothes\n\nSocks ![[#Clothes]]\n\n## Food\n\nNuts',
    })
    const { body } = await device.call<{ id: string }>('POST', '/v1/notes', { body: trip })
    const text = async () => (await device.call('GET', `/v1/notes/${body.id}`)).body.body
    await context.grantPermissions(['clipboard-read', 'clipboard-write'])
    await page.emulateMedia({ colorScheme: 'dark' })
    await page.goto(device.ready.open)
    await page.locator('.cm-content[contenteditable="true"]').focus()
    const paste = async (type: string, content: string) => {
      await page.evaluate(
        async ([type, content]) => {
          const bytes =
            type === 'image/png'
              ? Uint8Array.from(atob(content), (each) => each.charCodeAt(0))
              : content
          await navigator.clipboard.write([
            new ClipboardItem({ [type]: new Blob([bytes], { type }) }),
          ])
        },
        [type, content] as const,
      )
      await press(page, 'ControlOrMeta+End', 'ControlOrMeta+v')
    }
    await paste('image/png', dot)
    await expect.poll(text).toMatch(/\.png\)\n$/)
    await page.keyboard.type('caption')
    await paste('text/html', `<b>one</b><img src="data:image/png;base64,${dot}">two`)
    await expect.poll(text).toMatch(/\.png\)\ncaption\*\*one\*\*\n!\[\]\([^:]+\.png\)\ntwo$/)

    await page.evaluate(() => {
      window.print = () => document.body.setAttribute('data-printed', '')
    })
    await press(page, 'ControlOrMeta+Alt+p')
    await page.getByLabel('Include properties').check()
    await (await whenPrepared(page)).click()
    await expect(page.locator('body')).toHaveAttribute('data-printed')
    await page.emulateMedia({ media: 'print' })
    await expect(page.locator('.window')).toBeHidden()
    await expect(page.locator('.paper').getByText('Shown on paper')).toBeVisible()
    await expect(page.locator('.paper h1')).toHaveCSS('color', 'rgb(35, 33, 29)')
    await expect(page.locator('.paper .rendered-callout-title')).toHaveCSS('break-after', 'avoid')
    await expect(page.locator('.paper img')).toHaveCount(2)
    await page.emulateMedia({ media: 'screen' })

    const html = await saveAsHtml(page)
    expect(html).not.toMatch(/secret|<script|onclick|href="javascript|Nuts/)
    const saved = await context.newPage()
    const requests: string[] = []
    saved.on('request', (request) => requests.push(request.url()))
    await saved.setContent(html)
    await expect(saved).toHaveTitle(/^Trip/)
    await expect(saved.locator('dd')).toHaveText('Ada')
    await expect(saved.locator('strong, mark, u')).toHaveText([
      'bold',
      'plan',
      'care',
      'Folded',
      'one',
    ])
    await expect(saved.getByRole('cell')).toHaveText(['', 'a|b'])
    await expect(saved.locator('math')).toBeVisible()
    await expect(saved.locator('.page-embed')).toContainText('Socks')
    await expect(saved.locator('#footnote-1')).toHaveText('The footnote.')
    expect(
      await saved
        .locator('img')
        .evaluateAll((all: HTMLImageElement[]) => all.map((each) => each.naturalWidth)),
    ).toEqual([1, 1])
    expect(requests.filter((url) => !url.startsWith('data:'))).toEqual([])

    await page.getByRole('button', { name: 'Edit guide' }).click()
    await press(page, 'ControlOrMeta+a')
    await page.keyboard.type('[[pac')
    await expect(page.getByRole('listbox', { name: 'Suggestions' })).toHaveText('Packing')
    await press(page, 'Enter')
    await page.locator('.properties').getByRole('button', { name: 'Packing' }).click()
    await expect(page.locator('.cm-line', { hasText: 'Nuts' })).toBeVisible()
  } finally {
    await group.close()
  }
})

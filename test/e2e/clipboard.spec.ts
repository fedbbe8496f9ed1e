import { expect, type Page } from '@playwright/test'
import { shareWindow } from './support/device-fixture.ts'
import { wordKey } from './support/keys.ts'
import { press, test } from './support/open-note.ts'

shareWindow()

test.use({ permissions: ['clipboard-read', 'clipboard-write'] })

async function paste(
  page: Page,
  parts: Record<string, string>,
  keys = 'ControlOrMeta+v',
): Promise<void> {
  await page.evaluate(async (all) => {
    const blobs = Object.entries(all).map(([type, text]) => [type, new Blob([text], { type })])
    await navigator.clipboard.write([new ClipboardItem(Object.fromEntries(blobs))])
  }, parts)
  await page.keyboard.press(keys)
}

const article = {
  'text/html':
    '<h2>Plan</h2><p>A <b>bold</b> <a href="https://example.org/a">step</a></p><ul><li>one</li></ul>',
  'text/plain': 'Plan\nA bold step\none',
}

test('a list takes the place of the empty item that it is pasted on', async ({ page, note }) => {
  await note.open('Plan\n\n1. a')
  await press(page, 'ControlOrMeta+End', 'Shift+Enter', 'b', 'Enter')
  await paste(page, { 'text/plain': '1. p\n2. q' })
  await note.becomes('Plan\n\n1. a\n   b\n2. p\n3. q')
  await press(page, 'Enter')
  await paste(page, { 'text/html': '<ul><li>r</li><li>s</li></ul>', 'text/plain': 'r\ns' })
  await note.becomes('Plan\n\n1. a\n   b\n2. p\n3. q\n4. r\n5. s')
})

test('formatted text is pasted as Markdown, and as plain text with Shift or into code', async ({
  page,
  note,
}) => {
  await note.open('Intro')
  await press(page, 'End')
  await paste(page, article)
  await note.becomes('Intro\n\n## Plan\n\nA **bold** [step](https://example.org/a)\n\n- one')
  await press(page, 'ControlOrMeta+z')
  await paste(page, article, 'ControlOrMeta+Shift+V')
  await note.becomes(`Intro${article['text/plain']}`)
  await note.open('```\n\n```')
  await press(page, 'ArrowDown')
  await paste(page, article)
  await note.becomes(`\`\`\`\n${article['text/plain']}\n\`\`\``)
  await note.open('')
  await paste(page, {
    'text/html': '<div><span class="red">**source**</span></div>',
    'text/plain': '**source**',
  })
  await note.becomes('**source**')
  // Not through the system's clipboard: writing styles to it violates the page's policy.
  await page.locator('.cm-content').evaluate((target) => {
    const clipboardData = new DataTransfer()
    clipboardData.setData('text/plain', ' styled')
    clipboardData.setData(
      'text/html',
      '<style>p{margin:0}</style><span style="font-style:italic"> styled</span>',
    )
    target.dispatchEvent(
      new ClipboardEvent('paste', { clipboardData, bubbles: true, cancelable: true }),
    )
  })
  await note.becomes('**source** *styled*')
})

test('pasted cells make or fill a table, and a URL pasted over text makes a link', async ({
  page,
  note,
}) => {
  await note.open('see the map')
  await press(page, 'End', `${wordKey}+Shift+ArrowLeft`)
  await paste(page, { 'text/plain': 'https://example.org/a_(b)' })
  const linked = 'see the [map](https://example.org/a_%28b%29)'
  await note.becomes(linked)
  await paste(page, { 'text/plain': 'Name\tNote\r\nAda\t"a|b\nc"\r\n' })
  await note.becomes(`${linked}\n\n| Name | Note |\n| --- | --- |\n| Ada | a\\|b<br>c |`)
  await page.getByRole('cell').last().click()
  await paste(page, { 'text/plain': '1\t2\n3\t4' })
  await note.becomes(
    `${linked}\n\n| Name | Note |  |\n| --- | --- | --- |\n| Ada | 1 | 2 |\n|  | 3 | 4 |`,
  )
})

test('plain lines go into one cell, and cells that replace words offer Undo', async ({
  page,
  note,
}) => {
  const table = (ann: string, ben: string) =>
    `People\n\n| Name | Address |\n| --- | --- |\n| Ann | ${ann} |\n| Ben | ${ben} |\n`
  await note.open(table('Home:', 'Lake Road'))
  await page.getByRole('cell', { name: 'Home:' }).click()
  await press(page, 'End')
  await paste(page, { 'text/plain': 'Main Street 1|2\r\n12345 Town\r\n' })
  const pasted = table('Home:Main Street 1\\|2<br>12345 Town', 'Lake Road')
  await note.becomes(pasted)
  await expect(page.locator('.notice')).toHaveCount(0)
  await paste(page, {
    'text/html': '<table><tr><td>Rome</td></tr><tr><td>Oslo</td></tr></table>',
    'text/plain': 'Rome\r\nOslo\r\n',
  })
  await note.becomes(table('Rome', 'Oslo'))
  await expect(page.locator('.notice')).toContainText('Pasted over 2 cells.')
  await page.locator('.notice').getByRole('button', { name: 'Undo' }).click()
  await note.becomes(pasted)
})

test('a copy has Markdown and HTML, and is pasted back unchanged', async ({ page, note }) => {
  const source = '# Plan\n\n* __bold__ [[Note|words]] %%secret%%\n* <script>alert(1)</script>\n'
  await note.open(source)
  await press(page, 'ControlOrMeta+a', 'ControlOrMeta+x')
  await note.becomes('')
  const [plain, html] = await page.evaluate(async () => {
    const [item] = await navigator.clipboard.read()
    return Promise.all(
      ['text/plain', 'text/html'].map(async (type) => (await item!.getType(type)).text()),
    )
  })
  expect(plain).toBe(source)
  expect(html).toMatch(/<h1[^>]*>Plan<\/h1><ul[^>]*><li[^>]*><strong>bold<\/strong> <a>words<\/a>/)
  expect(html).not.toMatch(/secret|<script/)
  await press(page, 'ControlOrMeta+v')
  await note.becomes(source)
})

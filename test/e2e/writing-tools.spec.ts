import { expect } from '@playwright/test'
import { noteAction } from './state-actions.ts'
import { ownWindow, shareWindow } from './support/device-fixture.ts'
import { wordKey } from './support/keys.ts'
import { expectAccessible, press, runCommand, test } from './support/open-note.ts'

shareWindow()

const plan =
  '# Plan\n\n## Spring\n\nSow **beans**\n\n- Beds\n  - north\n\n### Tools\n\nSpade\n\n## Autumn\n\nHarvest'

test('headings and lists fold by their arrow and by key, and the text stays', async ({
  page,
  note,
}) => {
  await note.open(plan)
  const line = (text: string) => page.locator('.cm-line', { hasText: text })
  await line('Beds').hover()
  await page.getByRole('button', { name: 'Fold', exact: true }).click()
  await expect(line('north')).toHaveCount(0)
  await line('Spring').hover()
  await page.getByRole('button', { name: 'Fold', exact: true }).click()
  await expect(line('Spade')).toHaveCount(0)
  await expect(line('Harvest')).toBeVisible()
  await expectAccessible(page)
  await page.getByRole('button', { name: 'Unfold', exact: true }).click()
  await line('Spade').click()
  await press(page, 'ControlOrMeta+.')
  await expect(line('Spade')).toHaveCount(0)
  await runCommand(page, 'Unfold all')
  await expect(line('north')).toBeVisible()
  await runCommand(page, 'Fold all')
  await expect(page.locator('.cm-line').filter({ hasText: /\w/ })).toHaveText([
    /Plan/,
    /Spring/,
    /Autumn/,
  ])
  await page.reload()
  await expect(line('Autumn')).toBeVisible()
  await expect(line('Harvest')).toHaveCount(0)
  expect(await note.text()).toBe(plan)
})

test('the outline and the word count follow the text', async ({ page, note }) => {
  await note.open(`---\nkind: plan\n---\n${plan.replace('Spade', 'Spade\n\n'.repeat(60))}`)
  await expect(page.locator('.word-count')).toHaveText('69 words')
  await press(page, 'ControlOrMeta+Shift+O')
  const headings = page.getByRole('list', { name: 'Outline' }).getByRole('button')
  await expect(headings).toHaveText(['Plan', 'Spring', 'Tools', 'Autumn'])
  await headings.last().click()
  await page.keyboard.type(' *rain*')
  await expect(page.locator('.cm-line', { hasText: 'Autumn' })).toBeInViewport()
  await expect(headings.last()).toHaveText('Autumn rain')
  await press(page, 'Shift+Home')
  await expect(page.locator('.word-count')).toHaveText('2 of 70 words')
  await expectAccessible(page)
})

test('the slash menu inserts blocks, and leaves paths alone', async ({ page, note }) => {
  await note.open('')
  const menu = page.locator('.cm-tooltip-autocomplete:not(.cm-tooltip-autocomplete-disabled)')
  const choose = async (typed: string, label: string) => {
    await page.keyboard.type(typed)
    await expect(menu.getByRole('option').first()).toContainText(label)
    await press(page, 'Enter')
  }
  await page.keyboard.type('/')
  await expect(menu.getByRole('option')).toHaveCount(24)
  await expectAccessible(page)
  await choose('h2', 'Heading 2')
  await page.keyboard.type('Jobs\nsee /usr and/tab\n')
  await choose('/todo', 'Checklist')
  await page.keyboard.type('Dig ')
  await choose('/table', 'Table')
  await press(page, 'A', 'Tab', 'B')
  await note.becomes(
    '## Jobs\nsee /usr and/tab\n- [ ] Dig \n\n| A | B |  |\n| --- | --- | --- |\n|  |  |  |\n|  |  |  |',
  )
})

test('Enter takes a slash entry that is typed faster than the menu opens', async ({
  page,
  note,
}) => {
  await note.open('')
  await page.keyboard.type('Plans\n/h2\nJobs\nRate 40 /h\n/usr\n/quote')
  await press(page, 'Tab')
  await page.keyboard.type('Dig')
  await note.becomes('Plans\n## Jobs\nRate 40 /h\n/usr\n> Dig')
})

test('behind words, Enter takes a slash entry only after an arrow key', async ({ page, note }) => {
  await note.open('')
  const menu = page.locator('.cm-tooltip-autocomplete:not(.cm-tooltip-autocomplete-disabled)')
  for (const keys of [['Enter'], ['ArrowDown', 'Enter']]) {
    await page.keyboard.type('Rate 40 /h')
    await expect(menu.getByRole('option').first()).toContainText('Heading 1')
    await expect(menu.getByRole('option', { selected: true })).toHaveCount(0)
    await press(page, ...keys)
  }
  await note.becomes('Rate 40 /h\n# Rate 40 ')
})

test('keys go where they are expected after the pin, the paperclip, a tag and Replace all', async ({
  page,
  note,
}) => {
  await note.open('Pets\ncat')
  const button = (name: string) => page.getByRole('button', { name, exact: true })
  await press(page, 'ControlOrMeta+End')
  await noteAction(page, 'Pin note')
  await page.keyboard.type(' cat')
  await button('Tag').click()
  await page.keyboard.type('alpha\nbeta\n\n')
  await expect(page.locator('.tag-name')).toHaveText(['#alpha', '#beta'])
  await runCommand(page, 'Replace in this')
  await page.getByLabel('Find in this note').fill('cat')
  await press(page, 'Tab', 'x')
  await button('Replace all').click()
  await note.becomes('Pets\nx x')
  await press(page, 'ControlOrMeta+z')
  await note.becomes('Pets\ncat cat')
  const chooser = page.waitForEvent('filechooser')
  await button('Attach a file').press('Enter')
  await (await chooser).setFiles({
    name: 'a.txt',
    mimeType: 'text/plain',
    buffer: Buffer.from('a'),
  })
  await expect(page.locator('.cm-content')).toBeFocused()
})

test('the palette finds the theme and daily notes, and a template opens at its top', async ({
  page,
  note,
  device,
}) => {
  const properties = Array.from({ length: 9 }, (_, at) => `key${at}: a\n`).join('')
  await device.add({ title: 'Daily', notebook: 'Templates', body: `---\n${properties}---\n` })
  for (const title of ['2001-01-01', '2001-03-01', '2001-13-01'])
    await device.add({ title, body: `On ${title}` })
  await note.open('Start')
  await runCommand(page, 'daily')
  await expect(page.locator('.cm-content')).toContainText('Add property')
  await expect(page.locator('.note-edited')).toBeInViewport()
  for (const [command, day] of [
    ['Previous', '03'],
    ['Previous', '01'],
    ['Next', '03'],
  ]) {
    await runCommand(page, `${command} daily`)
    await expect(page.locator('.cm-content')).toContainText(`On 2001-${day}-01`)
  }
  await runCommand(page, 'dark')
  await expect(page.getByRole('dialog', { name: 'Settings' })).toBeVisible()
})

test('a template from Templater places the cursor in its callout, and says what stays as written', async ({
  page,
  note,
  device,
}) => {
  const template = (cursor: string, folder: string) =>
    `\`\`\`ad-tip\ntitle: In ${folder}\n${cursor}\n\`\`\`\n<%* run() %>\n<% tp.user.mood() %>\n`
  const body = template('<% tp.file.cursor() %>', '<% tp.file.folder() %>')
  await device.add({ title: 'Daily', notebook: 'Templates', body })
  await note.open('Start')
  await press(page, 'ControlOrMeta+Shift+d')
  await expect(page.getByText('2 commands of this template stay as written').first()).toBeVisible()
  await expect(page.locator('.md-callout-head')).toHaveText('In Daily')
  await page.keyboard.type('Rest')
  const id = /note=([^&]+)/.exec(page.url())?.[1] ?? ''
  await expect.poll(() => device.text(id)).toBe(template('Rest', 'Daily'))
  await press(page, 'ArrowUp')
  await expect(page.locator('.cm-content')).toContainText('title: In Daily')
})

test('the toolbar over a selection formats it', async ({ page, note }) => {
  await note.open('First line\n\nSow beans')
  await press(page, 'ControlOrMeta+End', `${wordKey}+Shift+ArrowLeft`)
  const tool = (name: string) =>
    page.getByRole('toolbar', { name: 'Formatting' }).getByRole('button', { name })
  await tool('Bold').click()
  await tool('Highlight').click()
  await tool('Checklist').click()
  await note.becomes('First line\n\n- [ ] Sow **==beans==**')
  await expect(tool('Bold')).toHaveAttribute('aria-pressed', 'true')
  await expectAccessible(page)
  await tool('Highlight').click()
  await tool('Heading 2').click()
  await note.becomes('First line\n\n## Sow **beans**')
  await press(page, 'ArrowRight')
  await expect(tool('Bold')).toHaveCount(0)
})

test('the toolbar’s buttons follow a parse that ends late', ownWindow, async ({ page, note }) => {
  await note.open('First line\n\nBeds\n\nSow beans')
  await press(page, 'ControlOrMeta+End', `${wordKey}+Shift+ArrowLeft`)
  const bold = page
    .getByRole('toolbar', { name: 'Formatting' })
    .getByRole('button', { name: 'Bold' })
  await bold.evaluate((button: HTMLElement) => {
    // As on a busy machine, the edit's own parse runs out of time.
    const { now } = Date
    let calls = 0
    Date.now = () => now() + 100 * calls++
    button.click()
    Date.now = now
  })
  await note.becomes('First line\n\nBeds\n\nSow **beans**')
  await expect(bold).toHaveAttribute('aria-pressed', 'true')
})

test(
  'Vim keys load when they are chosen, and work in tables too',
  ownWindow,
  async ({ page, note }) => {
    const loaded: string[] = []
    page.on('request', (request) => loaded.push(request.url()))
    const table = '| a | b |\n| - | - |\n| c | d |\n| e | f |'
    await note.open(`one two\nthree\n\n${table}`)
    expect(loaded.filter((url) => /vim|to-markdown|paper/.test(url))).toEqual([])
    const switchVim = async (isOn: boolean) => {
      await page.getByRole('button', { name: 'Settings' }).click()
      await page.getByRole('tab', { name: 'Editor' }).click()
      await page.getByLabel('Vim key bindings').setChecked(isOn)
      await press(page, 'Escape')
      await page.locator('.cm-content').focus()
    }
    await switchVim(true)
    await expect(page.getByText('--NORMAL--')).toBeVisible()
    await page.keyboard.type('ggdwjddu')
    await page.keyboard.type('ggA!')
    await press(page, 'Escape')
    await page.keyboard.type('jjjj$0ix')
    await press(page, 'Escape')
    await page.keyboard.type('jdd')
    await note.becomes('two!\nthree\n\n| a | b |\n| - | - |\n| xc | d |')
    await page.reload()
    await expect(page.getByText('--NORMAL--')).toBeVisible()
    await switchVim(false)
    await expect(page.getByText('--NORMAL--')).toHaveCount(0)
  },
)

/** Five linked notes with pictures go to a client, in each format. */
import { execFileSync } from 'node:child_process'
import { existsSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect } from '@playwright/test'
import { unzipSync } from 'fflate'
import { shareButton, shareDialog, whenPrepared } from '../../e2e/support/share-dialog.ts'
import { samplePicture } from '../../support/sample-pictures.ts'
import { isInstalled } from '../../support/skipping.ts'
import { test } from './support/fixture.ts'
import { listed } from './support/page.ts'
import { root } from './support/runtime.ts'
import { Shell } from './support/shell.ts'

const vault = {
  'Offer.md':
    '---\nrate: 950\ninternal: slow payer\n---\nWe propose a **wild meadow** for the courtyard.[^1] %%They are a slow payer.%%\n\n![[meadow.jpg|420]]\n\nThe [[Schedule#Spring|schedule]] and the [[Costs]] follow from our [[Survey]]. We work with [[Subcontractor rates|a local nursery]].\n\n> [!tip] In short\n> Less mowing, and more bees.\n\n[^1]: Of native species only.',
  'Survey.md':
    'The soil is sandy and dry. See the [[Offer]].\n\n![[receipt.png|260]]\n\nAll figures are in [[Soil.csv]].',
  'Schedule.md':
    '## Spring\n\n5. April: clearing\n12. May: sowing\n\n## Tasks\n\n- [x] Survey\n- [-] Irrigation\n- [ ] Order the [[Plants]]',
  'Plants.md': '```mermaid\nflowchart LR\n  Sow --> Grow --> Mow\n```\n\n![[Planting plan]]',
  'Costs.md':
    '| Item | Euros |\n|---|--:|\n| Seed | 420 |\n| Work | 1,900 |\n\nThe area is $12 \\times 8 = 96\\,m^2$.[^1]\n\n[^1]: From the [[Survey]].',
  'Soil.csv': 'sand,70',
  'meadow.jpg': Buffer.concat([
    Buffer.from('\xff\xd8\xff\xfe\0\x0cslow payer', 'latin1'),
    samplePicture('meadow.jpg').subarray(2),
  ]),
  'receipt.png': samplePicture('receipt.png'),
}

test('five selected notes are shared in each format, without their properties and comments', async ({
  machine,
}) => {
  for (const program of ['pandoc', 'pdftotext'])
    test.info().skip(!isInstalled(program, '-v'), `${program} is not installed`)
  const shell = Shell.start(machine)
  const page = await shell.opened()
  const folder = join(machine.home, 'Courtyard')
  mkdirSync(folder)
  for (const [name, content] of Object.entries(vault)) writeFileSync(join(folder, name), content)
  await shell.app.until('the channel', () => existsSync(join(machine.notes, 'channel.json')))
  const command = [join(root, 'dist/quire.cjs'), 'import', folder, '--data-dir', machine.notes]
  execFileSync(process.execPath, command)
  await listed(page, 'Offer')
  const row = (name: string) => page.getByRole('option', { name: new RegExp(`^${name}`) })
  await row('Offer').click()
  for (const name of ['Survey', 'Schedule', 'Plants', 'Costs'])
    await row(name).click({ modifiers: ['ControlOrMeta'] })

  const documents = await shell.run(({ app }) => app.getPath('documents'))
  const save = async (format: string, ending: string): Promise<Buffer> => {
    await shell.choose('app', 'note.share')
    await shareButton(page, format).click()
    await shareDialog(page).getByRole('textbox', { name: 'Title' }).fill('Courtyard')
    for (let moves = 0; moves < 4; moves++)
      await shareButton(page, 'Move Offer up').click({ force: true })
    await expect(shareDialog(page).locator('.share-chapter').first()).toHaveText('Offer')
    if (format === 'Website') await shareDialog(page).getByLabel('Soil.csv').check()
    await expect(shareDialog(page).locator('.share-remark')).toHaveText(['Planting plan'])
    await (await whenPrepared(page)).click()
    await machine.display.acceptFileDialog()
    await shareButton(page, 'Done').click()
    return readFileSync(join(documents, `Courtyard.${ending}`))
  }
  const pandoc = (from: string, input: Uint8Array): string =>
    execFileSync('pandoc', [`--from=${from}`, '--to=plain'], { input, encoding: 'utf8' })
  const pdf = await save('PDF', 'pdf')
  expect(pdf.includes('slow payer')).toBe(false)
  const drawn = execFileSync('pdftotext', ['-layout', '-', '-'], { input: pdf, encoding: 'utf8' })
  expect(drawn).toMatch(/ 5\. April.*\n *12\. May/)
  const site = unzipSync(await save('Website', 'zip'))
  const sitePages = Object.keys(site).filter((path) => path.endsWith('.html'))
  expect([sitePages.length, String(Buffer.from(site['files/Soil.csv']))]).toEqual([6, 'sand,70'])
  for (const text of [
    drawn,
    sitePages.map((path) => pandoc('html', site[path])).join(''),
    pandoc('docx', await save('Word', 'docx')),
    pandoc('html', await save('Web page', 'html')),
    pandoc('markdown', await save('Markdown', 'md')),
  ]) {
    for (const word of ['meadow', 'sandy', 'sowing', 'Planting plan', '1,900', 'native'])
      expect(text).toContain(word)
    expect(text).not.toMatch(/950|slow payer|Subcontractor/)
  }
  expect(await shell.quit()).toBe(0)
})

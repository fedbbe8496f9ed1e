/** A thesis of embedded chapters, from the keys that insert a footnote to the saved PDF. */
import { existsSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect } from '@playwright/test'
import { getDocument } from 'pdfjs-dist/legacy/build/pdf.mjs'
import { test } from './support/fixture.ts'
import { NativeUi } from './support/native-ui.ts'

const filler = 'The mill stood by the river.\n\n'.repeat(30)

test('a thesis is counted with its chapters, and its PDF has page numbers and one series of linked footnotes', async ({
  machine,
}) => {
  const { display } = machine
  const ui = await NativeUi.withNote(machine, '# Thesis\n\n![[Rye]]\n\n![[Oats#Harvest]]\n\nEnd')
  const api = await ui.shell.app.api()
  const rye = `# Rye\n\nSown.[^1]\n\n${filler}[^1]: Almanac`
  const oats =
    '# Oats\n\n## Harvest\n\nCut.[^1]\n\n## Trade\n\nSold.[^2]\n\n[^1]: Diary\n[^2]: Ledger'
  for (const body of [rye, oats]) await api.call('POST /v1/notes', {}, { body })
  await ui.shows('2 words, 188 with embedded notes')
  await ui.shows('Diary')

  await ui.inPage(`document.querySelector('.cm-content').focus()`)
  await display.keys('ctrl+End', 'ctrl+alt+f')
  await display.type('Letter')
  await display.keys('ctrl+alt+f')
  await display.type(' here')
  const text = async () => (await ui.shell.app.texts()).find((each) => each.startsWith('# Thesis'))
  await expect.poll(text).toMatch(/\nEnd\[\^1\] here\n\n\[\^1\]: Letter$/)
  await ui.shows('4 words, 190 with embedded notes')

  const path = join(machine.home, 'thesis.pdf')
  await ui.choose('note.pdf')
  const isPrepared = `document.querySelector('dialog .button.main:focus:not([aria-disabled])') !== null`
  await expect.poll(() => ui.inPage(isPrepared)).toBe(true)
  await display.keys('Return')
  await ui.answerFileDialog('Save', path)
  await expect.poll(() => existsSync(path)).toBe(true)
  await ui.shows('Saved as')
  const loading = getDocument({ data: new Uint8Array(readFileSync(path)) })
  const pdf = await loading.promise
  const pages: string[][] = []
  const targets: unknown[] = []
  for (let number = 1; number <= pdf.numPages; number++) {
    const page = await pdf.getPage(number)
    const { items } = await page.getTextContent()
    const pieces = items.flatMap((item) => ('str' in item && item.str.trim() !== '' ? item : []))
    const lowest = pieces.toSorted((a, b) => a.transform[5] - b.transform[5])[0]
    expect(lowest?.str).toBe(String(number))
    pages.push(pieces.filter((each) => each !== lowest).map(({ str }) => str))
    targets.push(...(await page.getAnnotations()).map(({ dest }) => dest))
  }
  await loading.destroy()
  expect(pages.length).toBeGreaterThan(1)
  const printed = pages.flat().join('').replaceAll(' ', '')
  expect(printed).toMatch(/Sown\.1.*Cut\.2End3here1\.Almanac2\.Diary3\.Letter$/)
  expect(targets).toEqual(['footnote-1', 'footnote-2', 'footnote-3'])
})

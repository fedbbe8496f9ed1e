/** What pdf.js does inside, as the reader loads it. That changes globals, so each reading has a process of its own. */
import { execFileSync } from 'node:child_process'
import { join } from 'node:path'
import { expect, test } from 'vitest'
import { scansPdf, scriptedPdf } from '../../e2e/support/handmade-pdfs.ts'
import { pdfOf } from '../../support/sample-pdfs.ts'
import type { Observed } from './observed-reading.ts'

function observe(input: Buffer): Observed {
  const program = join(import.meta.dirname, 'observed-reading.ts')
  return JSON.parse(execFileSync(process.execPath, [program], { input }).toString())
}

test('[P16] four times the pages in a flat tree take about four times the steps, and come in order', () => {
  const pages = Array.from({ length: 400 }, (_, at) => `Entry ${at + 1}`)
  const short = observe(pdfOf(pages.slice(0, 100)))
  const long = observe(pdfOf(pages))
  expect(long.texts).toEqual(pages)
  expect(long.addedToAllObjects).toEqual([])
  expect(short.mapLookups).toBeGreaterThan(100)
  expect(long.mapLookups / short.mapLookups).toBeLessThan(4.5)
})

test('the reader decodes a fax, JBIG2 and JPEG 2000, also after a font', () => {
  const blackToWhite = [0, 255]
  expect(observe(scansPdf()).scans).toEqual([blackToWhite, blackToWhite, blackToWhite])
})

test('the reader neither runs a script of a PDF nor compiles any code', () => {
  expect(observe(scriptedPdf())).toMatchObject({
    texts: ['Order form'],
    scripts: { OpenAction: [expect.stringContaining('app.alert')] },
    compiled: [],
  })
})

import { expect, test } from 'vitest'
import { imported, paragraph, run } from './documents.ts'

const vanish = '<w:vanish/>'
const styles = `<w:style w:styleId="Secret"><w:rPr>${vanish}</w:rPr></w:style><w:style w:styleId="Aside"><w:basedOn w:val="Secret"/></w:style>`

test.each([
  ['a run', paragraph(run('Visible ') + run('margin 40', vanish)), 'Visible %% margin 40 %%'],
  [
    'several runs',
    paragraph(run('Pay ') + run('cost ', vanish) + run('40', `<w:b/>${vanish}`)),
    'Pay %% cost **40** %%',
  ],
  ['an insertion', paragraph(`<w:ins>${run('40', vanish)}</w:ins>`), '%% ==40== %%'],
  ['a run’s style', paragraph(run('40', '<w:rStyle w:val="Aside"/>')), '%% 40 %%'],
  [
    'a paragraph’s style',
    paragraph(run('40') + run(' shown', '<w:vanish w:val="0"/>'), '<w:pStyle w:val="Secret"/>'),
    '%% 40 %% shown',
  ],
])('hidden text becomes a comment: %s', async (_, body, text) => {
  expect((await imported(body, { styles })).text).toBe(text)
})

/** Obsidian's spellings of a tag and of the top folder, beside ours. */
import { expect, test } from 'vitest'
import { environmentOf, evaluate, plain, shown } from './vault.ts'

const environment = environmentOf(
  {
    'Amber.md':
      '---\nprefix: "#kind/"\nhome: /\nfolder: ""\nbox: {folder: ""}\n---\n #kind/book #Loan',
    'Shelf/Birch.md': '---\nnext: "[[Amber]]"\n---\n #kind/film',
    'Shelf/Old/Cedar.md': '',
  },
  'Amber',
)

const namesOf = (filters: string): string =>
  plain(environment, { filters })
    .value.rows.map(({ path }) => path.replace(/.*\/|\.md/g, ''))
    .join(' ')

test.each([
  ['value.startsWith("#kind/")', ['kind/book']],
  ['value.startsWith("kind/")', ['kind/book']],
  ['!value.startsWith("#kind/")', ['Loan']],
  ['!value.startsWith("kind/")', ['Loan']],
  ['value.startsWith("#book")', []],
  ['value.startsWith(prefix)', ['kind/book']],
  ['value.startsWith("#" + "kind")', ['kind/book']],
  ['value.endsWith("#Loan")', ['Loan']],
  ['value.contains("#KIND")', ['kind/book']],
  ['value.containsAll("#kind", "book")', ['kind/book']],
  ['value.containsAny("#none", "#lo")', ['Loan']],
  ['value.toString().contains("#kind")', ['kind/book']],
  ['value.toString().lower().startsWith("#lo")', ['Loan']],
  ['value.lower() == "#loan"', ['Loan']],
  ['"#loan" != value.lower()', ['kind/book']],
  ['value.lower() == "loan"', ['Loan']],
  ['["#loan"].contains(value.lower())', ['Loan']],
  ['/^#kind\\//.matches(value)', ['kind/book']],
  ['/^kind\\//.matches(value)', ['kind/book']],
  ['/^[^#]+$/.matches(value)', ['kind/book', 'Loan']],
  ['/^\\W/.matches(value)', []],
])('the tags for which %s', (condition, expected) => {
  expect(evaluate(environment, `file.tags.filter(${condition})`)).toEqual(expected)
})

test.each([
  ['file.tags.map(value.replace("#kind/", ""))', ['book', 'Loan']],
  ['file.tags.map(value.replace(/^#kind\\//, ""))', ['book', 'Loan']],
  ['file.tags.map(value.replace("kind/", ""))', ['book', 'Loan']],
  ['file.tags.map(value.replace("#", ""))', ['kind/book', 'Loan']],
  ['file.tags.map(value.split("#kind/")[1])', ['book', null]],
  ['file.tags.map(value.split("/")[0])', ['kind', 'Loan']],
  ['file.tags.map("#" + value)', ['#kind/book', '#Loan']],
  [
    '[file.tags[0].toString(), file.tags[0].slice(5), file.tags[1].length]',
    ['kind/book', 'book', 4],
  ],
  ['file.tags.join("#").split("#")', ['kind/book', 'Loan']],
  ['["kind".startsWith("#kind"), absent.lower().startsWith("#")]', [false, null]],
  ['[file.folder, file.folder + "/a", file.folder.length]', ['', '/a', 0]],
])('%s', (expression, expected) => {
  expect(evaluate(environment, expression)).toEqual(expected)
})

test.each([
  ['file.tags.join(" ").contains("#kind/film")', 'Birch'],
  ['file.tags.map(value.lower()).contains("#loan")', 'Amber'],
  ['file.folder == "/"', 'Amber'],
  ['"/" == file.folder', 'Amber'],
  ['file.folder != "/"', 'Birch Cedar'],
  ['file.folder == this.home', 'Amber'],
  ['["/", "Shelf"].contains(file.folder)', 'Amber Birch'],
  ['this.file.folder == "/"', 'Amber Birch Cedar'],
  ['next.folder == "/"', 'Birch'],
  ['file.folder == ""', 'Amber'],
  ['file.folder != ""', 'Birch Cedar'],
  ['file.folder.isEmpty()', 'Amber'],
  ['!file.folder', 'Amber'],
  ['file.folder == this.file.folder', 'Amber'],
  ['!file.folder.contains("/")', 'Amber Birch'],
  ['file.inFolder("/")', 'Amber Birch Cedar'],
  ['folder == "/" || note.folder == "/" || this.folder == "/" || box.folder == "/"', ''],
])('the filter %s', (filter, names) => {
  expect(namesOf(filter)).toBe(names)
})

test('cells and groups have our spelling', () => {
  const base = {
    filters: 'file.folder == "/" && file.tags.filter(value.startsWith("#kind/"))',
    views: [{ order: ['file.folder', 'file.tags'], groupBy: { property: 'file.folder' } }],
  }
  expect(plain(environment, base).value).toMatchObject({
    rows: [{ cells: { 'file.folder': '', 'file.tags': ['kind/book', 'Loan'] } }],
    groups: [{ value: null, count: 1 }],
  })
  expect(shown(environment, base).rows[0].cells[1][0]).toEqual({ kind: 'tag', name: 'kind/book' })
})

test('each operation of a long chain runs its operand once', () => {
  const chain = '.lower().replace("#none", "")'.repeat(40)
  expect(evaluate(environment, `file.tags[1]${chain}`)).toBe('loan')
})

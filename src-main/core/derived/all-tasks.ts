/** Every task of one text, done or not, for Dataview's `TASK`. */
import { firstWhere } from '../../../src-shared/basics/collections.ts'
import { type Parse, parseOnce } from '../../../src-shared/markdown/parse.ts'
import { headingsOf } from '../../../src-shared/markdown/structure.ts'
import { tagsOf } from '../../../src-shared/markdown/tags.ts'
import { keyedTasks } from '../../../src-shared/notes/task-keys.ts'
import { dueIn } from '../../../src-shared/tasks/due.ts'
import type { QueriedTask } from '../../logic/evaluator/dataview/queried-task.ts'

export function allTasksOf(text: string, parse: Parse = parseOnce()): readonly QueriedTask[] {
  const tasks = keyedTasks(text, parse)
  if (tasks.length === 0) return []
  const headings = headingsOf(text, parse)
  const tags = tagsOf(text, parse)
  const lineEnds = Array.from(text.matchAll(/\r\n?|\n/g), ({ index }) => index)
  const tree = parse(text)
  let heading = 0
  let tag = 0
  const unfinished = tasks.filter(({ state }) => !/x/i.test(state))
  let nextUnfinished = 0
  return tasks.map(({ key, state, stateSpan, from }) => {
    const node = tree.resolveInner(from, 1).parent
    const to = node?.to ?? from
    while ((headings[heading]?.from ?? from) < from) heading++
    while ((tags[tag]?.from ?? from) < from) tag++
    while ((unfinished[nextUnfinished]?.from ?? from) < from) nextUnfinished++
    const firstTag = tag
    while ((tags[tag]?.from ?? to) < to) tag++
    const itemEnd = node?.parent?.to ?? to
    let outer = node?.parent?.parent ?? null
    while (outer !== null && outer.name !== 'ListItem') outer = outer.parent
    const lines = text.slice(stateSpan.to + 1, to).split(/(?:\r\n?|\n)[\t >]*/)
    return {
      key,
      status: state,
      text: lines.map((each) => each.trim()).join('\n'),
      due: dueIn(lines.join(' ')).due,
      line: lineAt(lineEnds, from),
      parent: outer === null ? null : lineAt(lineEnds, outer.from),
      heading: headings[heading - 1]?.text ?? null,
      tags: tags.slice(firstTag, tag).map(({ name }) => name),
      isFullyCompleted: (unfinished[nextUnfinished]?.from ?? itemEnd) >= itemEnd,
    }
  })
}

function lineAt(lineEnds: readonly number[], offset: number): number {
  return firstWhere(lineEnds, (end) => end >= offset)
}

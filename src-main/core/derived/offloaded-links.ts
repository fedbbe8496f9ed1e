import { allLinksOf, firstLinksOf, type MarkdownLink } from '../../../src-shared/markdown/links.ts'
import { parseOnce } from '../../../src-shared/markdown/parse.ts'
import type { Offload } from '../../logic/scheduling/offload.ts'

/** `allLinksOf` in another thread. Links that are too many to copy are found here, while they are read. */
export async function offloadedLinksOf(
  offload: Offload,
  text: string,
): Promise<Iterable<MarkdownLink>> {
  return allLinksOf(text, parseOnce(), await offload.run(firstLinksOf, text))
}

import type { MarkdownLink } from '../../src-shared/markdown/links.ts'

/** What a link shows: its label, or else its target as `Note > Heading`. */
export function labelOf({ label, path, heading, block }: MarkdownLink): string {
  if (label !== null && label.trim() !== '') return label
  const parts = [path, ...(heading?.split('#') ?? []), block === null ? '' : `^${block}`]
  return parts.filter((part) => part !== '').join(' > ')
}

/** What a note can have more of than is listed. The limits are in ../markdown/limits.ts. */
export const cutLists = ['tasks', 'tags', 'fields', 'links'] as const
export type CutList = (typeof cutLists)[number]

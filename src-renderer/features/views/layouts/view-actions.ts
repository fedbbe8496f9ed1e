import type { NoteId } from '../../../../src-shared/basics/ids.ts'
import type { CardField } from '../../../../src-shared/ipc/drafts.ts'
import type { ViewGroup } from '../../../../src-shared/ipc/views.ts'
import type { PropertyValue } from '../../../../src-shared/properties/property-change.ts'

/** What a layout asks of the frame around it, which edits the view spec. A `columnId` is a `ViewColumn`'s `id`. */
export interface ViewActions {
  /** Null: no longer by this column. */
  sortBy(columnId: string, direction: 'ASC' | 'DESC' | null): void
  resizeColumn(columnId: string, px: number): void
  /** `toIndex` is the column's position afterwards. */
  moveColumn(columnId: string, toIndex: number): void
  hideColumn(columnId: string): void
  groupBy(columnId: string | null): void
  /** The values that a board keeps columns for, in their order. */
  orderGroups(values: readonly PropertyValue[]): void
  /** Sorts the view at this position by the cards' numbers in that property. False if it failed, which the user is told. */
  orderByHand(viewIndex: number, property: string): boolean
  /** Takes back the latest change to the view spec. False if there is none, or the window has a newer step to undo. */
  undo(): boolean
  summarize(columnId: string, name: string | null): void
  /** The group need not have rows. */
  newNote(group?: Pick<ViewGroup, 'value' | 'written'>): void
  /** What a note needs around its title to be shown in this group. */
  describeCard(group: Pick<ViewGroup, 'value' | 'written'>): Promise<CardField>
  /** Like `newNote`, but the note is made at once and not opened. Resolves to the reason if that failed, which the user is told. */
  addCard(title: string, card: CardField, id: NoteId): Promise<string | null>
}

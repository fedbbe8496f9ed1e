import { Plus, X } from 'lucide-react'
import {
  type CSSProperties,
  type KeyboardEvent,
  useId,
  useLayoutEffect,
  useMemo,
  useRef,
  useState,
} from 'react'
import { t } from '../../../src-shared/i18n/translate.ts'
import { tagIn } from '../../../src-shared/ipc/drafts.ts'
import { tagLengthMax } from '../../../src-shared/notes/replicated/limits.ts'
import { hasName, isSameName } from '../../../src-shared/notes/scope.ts'
import { propertyTagsOf } from '../../../src-shared/notes/tags-property.ts'
import type { ErrorMessage } from '../../bridge/bridge.ts'
import type { NoteHead } from '../../editor/title/note-head.ts'
import { sidebarCountsOf } from '../../notes/browse.ts'
import { isWindowBlur, type SaveResult, useFieldDraft } from '../../session/drafts/field-draft.ts'
import { classes } from '../../ui/button.tsx'
import { createStore, useSelected, useStore } from '../../ui/store.ts'
import type { NoteFieldProps } from './note-icon.tsx'
import './tags-field.css'
import { useBrowse } from '../../notes/browse-store.ts'
import { useNoteStore } from '../../notes/notes-store.ts'
import { useNotices } from '../../ui/announce.ts'
import { escapeBidi } from '../../ui/bidi.ts'
import { useRouter } from '../../workspace/router.ts'
import { useRequest } from '../../workspace/workspace.ts'

/** Where the note is not shown as text. */
const noProperties = createStore('')

/** The note's tags with remove buttons, and an input that suggests the tags of other notes. Those that the properties panel shows are left out. */
export function TagsField({
  note,
  isWritable,
  head,
}: NoteFieldProps & { readonly head: NoteHead | null }) {
  const properties = useStore(head?.shownProperties ?? noProperties)
  const tags = useMemo(() => {
    const inPanel = propertyTagsOf(properties)
    return note.tags.filter((tag) => !hasName(inPanel, tag))
  }, [note.tags, properties])
  const notices = useNotices()
  const store = useNoteStore()
  const browse = useBrowse()
  const router = useRouter()
  const [isAdding, setAdding] = useState(false)
  const [isAll, setAll] = useState(false)
  const list = useRef<HTMLUListElement>(null)
  const { fitting, spare } = useFitting(list, tags)
  const edit = async (add: readonly string[], remove: readonly string[]): Promise<ErrorMessage> => {
    const error = await store.edit({ id: note.id, tags: { add, remove } })
    notices.report(error, [note.id])
    return error
  }
  useRequest('note.tags', () => setAdding(!note.trashed))
  return (
    <div
      className={classes('tags', isAll && 'is-all')}
      style={{ '--spare': `${isAll ? 0 : spare}px` } as CSSProperties}
    >
      <ul className="tags-list" aria-label={t('Tags')} ref={list}>
        {tags.map((tag, at) => (
          <li key={tag} className="tag" inert={!isAll && at >= fitting}>
            <button
              type="button"
              className="tag-name truncated"
              title={t('Show notes tagged “{tag}”', { tag: escapeBidi(tag) })}
              onClick={() => browse.show({ kind: 'tag', tag })}
            >
              #{escapeBidi(tag)}
            </button>
            {isWritable ? (
              <button
                type="button"
                className="tag-remove"
                aria-label={t('Remove tag {tag}', { tag: escapeBidi(tag) })}
                title={t('Remove tag')}
                onClick={() => void edit([], [tag])}
              >
                <X size={11} aria-hidden />
              </button>
            ) : null}
          </li>
        ))}
      </ul>
      {fitting >= tags.length && !isAll ? null : (
        <button
          type="button"
          className="tag-add"
          aria-expanded={isAll}
          title={isAll ? t('Show fewer tags') : t('Show all tags')}
          onClick={() => setAll(!isAll)}
        >
          {isAll ? t('Less') : `+${tags.length - fitting}`}
        </button>
      )}
      {isAdding && (isWritable || note.trashed) ? (
        <TagInput
          note={note}
          onAdd={(tag) => (hasName(note.tags, tag) ? null : edit([tag], []))}
          onEnd={(isByKey) => {
            setAdding(false)
            if (isByKey) router.focusText()
          }}
        />
      ) : !isWritable ? null : (
        <button type="button" className="tag-add" onClick={() => setAdding(true)}>
          <Plus size={12} aria-hidden /> {t('Tag')}
        </button>
      )}
    </div>
  )
}

/** In pixels. A tag truncated to less than this is unreadable. */
const tagWidthMin = 80

function isShortened(tag: HTMLElement): boolean {
  const name = tag.firstElementChild
  return name !== null && name.scrollWidth > name.clientWidth
}

interface Fitting {
  readonly fitting: number
  /** Unused width after the last tag that fits, in pixels. */
  readonly spare: number
}

/** Measures how many tags fit on the first line; the others wrap out of sight. */
function useFitting(
  list: { readonly current: HTMLUListElement | null },
  tags: readonly string[],
): Fitting {
  const [found, setFound] = useState<Fitting>({ fitting: tags.length, spare: 0 })
  // biome-ignore lint/correctness/useExhaustiveDependencies: other tags are as wide as they are.
  useLayoutEffect(() => {
    const box = list.current
    if (box === null) return
    const measure = (): void => {
      const items = [...box.children] as HTMLElement[]
      const first = items[0]
      // Hide even the first tag if only a few of its letters fit.
      const isCut = first !== undefined && box.clientWidth < tagWidthMin && isShortened(first)
      const seen = isCut ? [] : items.filter((item) => item.offsetTop === first?.offsetTop)
      const end = seen.at(-1)?.getBoundingClientRect().right ?? box.getBoundingClientRect().left
      const spare = Math.floor(box.getBoundingClientRect().right - end)
      const now = { fitting: seen.length, spare: items.length === 0 ? 0 : spare }
      setFound((before) =>
        before.fitting === now.fitting && before.spare === now.spare ? before : now,
      )
    }
    measure()
    const observer = new ResizeObserver(measure)
    observer.observe(box)
    return () => observer.disconnect()
  }, [list, tags])
  return found
}

interface TagInputProps extends Pick<NoteFieldProps, 'note'> {
  readonly onAdd: (tag: string) => SaveResult
  /** `isByKey` is false after a click, when the clicked element keeps the focus. */
  readonly onEnd: (isByKey: boolean) => void
}

/** Enter or a comma adds the tag and starts the next one. Escape, or Enter in the empty input, closes it. */
function TagInput({ note, onAdd, onEnd }: TagInputProps) {
  const counts = useSelected(useNoteStore(), ({ byId }) => sidebarCountsOf(byId))
  const known = useId()
  const isEnded = useRef(false)
  const draft = useFieldDraft({
    target: () => ({ note: note.id, field: { kind: 'tag' } }),
    save: ({ text }) => {
      const name = tagIn(text)
      const known = counts.tags.find(({ tag }) => isSameName(tag, name))
      return name === '' ? null : onAdd(known?.tag ?? name)
    },
  })
  const end = (isByKey: boolean): void => {
    isEnded.current = true
    onEnd(isByKey)
  }
  const keys = (event: KeyboardEvent): void => {
    if (!['Enter', ',', 'Escape'].includes(event.key)) return
    event.preventDefault()
    if (event.key === 'Escape') draft.discard()
    else void draft.commit()
    if (event.key === 'Escape' || (event.key === 'Enter' && !draft.text?.trim())) end(true)
  }
  return (
    <>
      <input
        className="tag-input"
        aria-label={t('New tag')}
        placeholder={t('New tag')}
        list={known}
        enterKeyHint="done"
        autoCapitalize="none"
        {...draft.input}
        maxLength={tagLengthMax}
        // biome-ignore lint/a11y/noAutofocus: the person has just asked for this field.
        autoFocus
        onBlur={(event) => {
          if (isEnded.current || isWindowBlur(event)) return
          void draft.commit()
          end(false)
        }}
        onKeyDown={keys}
      />
      <datalist id={known}>
        {counts.tags
          .filter(({ tag }) => !note.tags.includes(tag) && escapeBidi(tag) === tag)
          .map(({ tag }) => (
            <option key={tag} value={tag} />
          ))}
      </datalist>
    </>
  )
}

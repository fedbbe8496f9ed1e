import { useEffect, useRef, useState, useSyncExternalStore } from 'react'
import type { NoteId } from '../../../src-shared/basics/ids.ts'
import type { FirstRow } from '../../../src-shared/ipc/contract.ts'
import type { Thumbnail as Picture } from '../../../src-shared/ipc/files.ts'
import { useBridge, type WindowBridge, whenConnected } from '../../bridge/bridge.ts'
import { createLinkLookup, type LinkLookup } from '../../bridge/link-lookup.ts'
import { isIconSize } from '../../editor/media/inline-icons.ts'
import { createService } from '../../ui/service.ts'

interface NoteVersion {
  readonly id: NoteId
  readonly version: string
}

type Thumbnails = LinkLookup<null, NoteVersion, Picture>

const cachedMax = 5_000
/** A note's picture is looked up again when its edits pause this long, in ms. */
const pauseMs = 1_000
/** Twice the size in the style sheet, for dense screens. */
const stillSize = 80

/** Only rows that are drawn ask for their picture, all in one call. */
export function createThumbnails(bridge: WindowBridge): Thumbnails {
  const lookup: Thumbnails = createLinkLookup(
    cachedMax,
    ({ id, version }) => `${id} ${version}`,
    (_, notes) => bridge.call('files/thumbnails', { ids: notes.map(({ id }) => id) }),
  )
  bridge.subscribe('files', lookup.outdate)
  whenConnected(bridge, () => {
    // A picture may have failed only for lack of a connection.
    fitness.clear()
    lookup.outdate()
  })
  return lookup
}

const [useThumbnails, provideThumbnails] = createService<Thumbnails>()

export { provideThumbnails }

/** The note's first attached picture that is no icon, if it has one. */
export function Thumbnail({ note }: { readonly note: FirstRow }) {
  const { filesAt } = useBridge()
  const picture = useFirstFit(usePicture(note), filesAt)
  if (picture === null) return null
  const url = filesAt + picture.hash
  if (picture.type === 'image/gif') return <Still key={url} url={url} />
  return <img className="note-row-thumbnail" src={url} alt="" decoding="async" draggable={false} />
}

/** The picture in which a search found its words. It may be animated, so only its first frame is shown. */
export function PictureThumbnail({ hash }: { readonly hash: string }) {
  const url = useBridge().filesAt + hash
  return <Still key={url} url={url} />
}

/** By hash: whether the picture loads and is larger than an icon. */
const fitness = new Map<string, boolean>()

/** Loads the pictures in turn, until one is fit. */
function useFirstFit(first: Picture | null, filesAt: string): Picture | null {
  const [, setChecked] = useState<object>()
  const pictures = first === null ? [] : [first, ...(first.others ?? [])]
  const picture = pictures.find(({ hash }) => fitness.get(hash) !== false) ?? null
  const unchecked = picture === null || fitness.has(picture.hash) ? null : picture.hash
  useEffect(() => {
    if (unchecked === null) return
    const image = new Image()
    const recordFitness = (isFit: boolean): void => {
      if (fitness.size >= cachedMax) fitness.clear()
      fitness.set(unchecked, isFit)
      setChecked({})
    }
    image.onload = () => recordFitness(!isIconSize(image.naturalWidth, image.naturalHeight))
    image.onerror = () => recordFitness(false)
    image.src = filesAt + unchecked
  }, [unchecked, filesAt])
  return unchecked === null ? picture : null
}

function usePicture({ id, rev, updatedAt }: FirstRow): Picture | null {
  const thumbnails = useThumbnails()
  const latest = `${rev} ${updatedAt}`
  const [version, setVersion] = useState(latest)
  useEffect(() => {
    if (latest === version) return
    const timer = setTimeout(() => setVersion(latest), pauseMs)
    return () => clearTimeout(timer)
  }, [latest, version])
  const found = useSyncExternalStore(thumbnails.subscribe, () =>
    thumbnails.target(null, { id, version }),
  )
  const last = useRef<Picture | null>(null)
  if (found !== undefined) last.current = found
  return last.current
}

/** The first frame, because an animation in the list would distract from the text. */
function Still({ url }: { readonly url: string }) {
  const canvas = useRef<HTMLCanvasElement>(null)
  useEffect(() => {
    const image = new Image()
    image.onload = () => {
      const side = Math.min(image.width, image.height)
      const x = (image.width - side) / 2
      const y = (image.height - side) / 2
      canvas.current
        ?.getContext('2d')
        ?.drawImage(image, x, y, side, side, 0, 0, stillSize, stillSize)
    }
    image.src = url
  }, [url])
  return <canvas ref={canvas} className="note-row-thumbnail" width={stillSize} height={stillSize} />
}

/** A picture from the web is fetched only when the user asks, because the request tells the site who looks and when. */

import { Globe, ImageOff } from 'lucide-react'
import { useEffect, useState } from 'react'
import { fileNameOf } from '../../../../src-shared/basics/paths.ts'
import { mediaKindOf } from '../../../../src-shared/files/media.ts'
import { t } from '../../../../src-shared/i18n/translate.ts'
import type { Cell } from '../../../../src-shared/ipc/views.ts'
import { useBridge } from '../../../bridge/bridge.ts'
import { webUrl } from '../../../editor/media/file-store.ts'
import { isOnWeb } from '../../../editor/media/web-picture-widget.ts'
import { useCellPorts } from './cell-ports.ts'

export function CellImage({ image }: { readonly image: Extract<Cell, { kind: 'image' }> }) {
  const { filesAt } = useBridge()
  const { source, target } = image
  if (target?.kind === 'file' && mediaKindOf(target.type) === 'picture')
    return <Picture key={target.hash} url={filesAt + target.hash} name={source} />
  if (target === null && isOnWeb(source)) return <WebPicture key={source} address={source} />
  return source === '' ? null : <NoPicture name={source} />
}

function NoPicture({ name }: { readonly name: string }) {
  const label = t('Couldn’t show the image “{name}”.', { name })
  return (
    <span className="cell-image is-absent" role="img" aria-label={label} title={label}>
      <ImageOff size={16} aria-hidden />
    </span>
  )
}

function Picture({ url, name }: { readonly url: string; readonly name: string }) {
  const [hasFailed, setFailed] = useState(false)
  if (hasFailed) return <NoPicture name={name} />
  return (
    <img
      className="cell-image"
      src={url}
      alt={fileNameOf(name)}
      decoding="async"
      draggable={false}
      onError={() => setFailed(true)}
    />
  )
}

function WebPicture({ address }: { readonly address: string }) {
  const bridge = useBridge()
  const { hosts, allowHost } = useCellPorts()
  const { host } = new URL(address)
  const isAllowed = hosts.has(host)
  const [url, setUrl] = useState<string | null>(null)
  useEffect(() => {
    if (isAllowed) void webUrl(bridge, address).then(setUrl)
  }, [bridge, address, isAllowed])
  if (url !== null) return <Picture url={url} name={address} />
  if (bridge.shell === 'phone') {
    return (
      <span className="cell-image is-absent">
        <Globe size={14} aria-label={t('Web image')} />
      </span>
    )
  }
  const label = t('Show images from {host}', { host })
  return (
    <span className="cell-image is-absent">
      {/* biome-ignore lint/a11y: the layout has the keys for it */}
      <span
        role="button"
        className="cell-image-offer"
        aria-label={label}
        title={t('Loading this image connects to {host}.', { host })}
        data-action={label}
        onClick={(event) => {
          event.stopPropagation()
          allowHost(host)
        }}
      >
        <Globe size={14} aria-hidden />
        <span>{t('Show image')}</span>
      </span>
    </span>
  )
}

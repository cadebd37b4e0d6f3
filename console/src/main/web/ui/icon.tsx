import arrowCounterclockwise from "bootstrap-icons/icons/arrow-counterclockwise.svg";
import arrowLeftRight from "bootstrap-icons/icons/arrow-left-right.svg";
import bell from "bootstrap-icons/icons/bell.svg";
import book from "bootstrap-icons/icons/book.svg";
import boxes from "bootstrap-icons/icons/boxes.svg";
import checkLg from "bootstrap-icons/icons/check-lg.svg";
import chevronDown from "bootstrap-icons/icons/chevron-down.svg";
import circle from "bootstrap-icons/icons/circle.svg";
import circleHalf from "bootstrap-icons/icons/circle-half.svg";
import clipboardCheck from "bootstrap-icons/icons/clipboard-check.svg";
import clockHistory from "bootstrap-icons/icons/clock-history.svg";
import copy from "bootstrap-icons/icons/copy.svg";
import cpu from "bootstrap-icons/icons/cpu.svg";
import download from "bootstrap-icons/icons/download.svg";
import exclamationTriangle from "bootstrap-icons/icons/exclamation-triangle.svg";
import flag from "bootstrap-icons/icons/flag.svg";
import gear from "bootstrap-icons/icons/gear.svg";
import grid1x2 from "bootstrap-icons/icons/grid-1x2.svg";
import hddStack from "bootstrap-icons/icons/hdd-stack.svg";
import journalText from "bootstrap-icons/icons/journal-text.svg";
import key from "bootstrap-icons/icons/key.svg";
import list from "bootstrap-icons/icons/list.svg";
import pauseCircle from "bootstrap-icons/icons/pause-circle.svg";
import pencil from "bootstrap-icons/icons/pencil.svg";
import plusLg from "bootstrap-icons/icons/plus-lg.svg";
import rocketTakeoff from "bootstrap-icons/icons/rocket-takeoff.svg";
import search from "bootstrap-icons/icons/search.svg";
import speedometer2 from "bootstrap-icons/icons/speedometer2.svg";
import star from "bootstrap-icons/icons/star.svg";
import starFill from "bootstrap-icons/icons/star-fill.svg";
import threeDots from "bootstrap-icons/icons/three-dots.svg";
import trash3 from "bootstrap-icons/icons/trash3.svg";
import upload from "bootstrap-icons/icons/upload.svg";
import xLg from "bootstrap-icons/icons/x-lg.svg";

const ICONS = {
  access: key,
  active: circleHalf,
  add: plusLg,
  applications: boxes,
  audit: journalText,
  changes: clipboardCheck,
  close: xLg,
  compare: arrowLeftRight,
  copy,
  delete: trash3,
  done: checkLg,
  download,
  edit: pencil,
  expand: chevronDown,
  failed: xLg,
  favorite: starFill,
  notFavorite: star,
  flags: flag,
  history: clockHistory,
  idle: circle,
  instances: cpu,
  manual: book,
  menu: list,
  more: threeDots,
  notifications: bell,
  overview: grid1x2,
  pause: pauseCircle,
  reverted: arrowCounterclockwise,
  rollouts: rocketTakeoff,
  search,
  servers: hddStack,
  settings: gear,
  tuned: speedometer2,
  upload,
  warning: exclamationTriangle,
};

export type IconName = keyof typeof ICONS;

/** A decorative icon. Its paths become elements, because the content security policy forbids inserting markup. */
export function Icon({ name }: { name: IconName }) {
  return (
    <svg class="icon" viewBox="0 0 16 16" fill="currentColor" aria-hidden="true">
      {[...ICONS[name].matchAll(/<path[^>]* d="([^"]+)"[^>]*>/g)].map(([tag, shape]) => (
        <path d={shape} fill-rule={tag.includes("evenodd") ? "evenodd" : undefined} />
      ))}
    </svg>
  );
}

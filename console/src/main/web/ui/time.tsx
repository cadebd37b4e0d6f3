import { useEffect, useState } from "preact/hooks";
import { preferences } from "../state/preferences";
import { t } from "../i18n/words";

const DAY = 86_400_000;

function shift(date: Date): Date {
  return preferences.zone === "utc" ? date : new Date(date.getTime() - date.getTimezoneOffset() * 60_000);
}

/** The offset that holds on that date, as in +08:00. */
export function offset(date = new Date()): string {
  const minutes = preferences.zone === "utc" ? 0 : -date.getTimezoneOffset();
  const two = (value: number) => String(Math.floor(value)).padStart(2, "0");
  return `${minutes < 0 ? "−" : "+"}${two(Math.abs(minutes) / 60)}:${two(Math.abs(minutes) % 60)}`;
}

/** Date, time and offset, in the reader's zone. */
export function fully(date: Date): string {
  return `${shift(date).toISOString().slice(0, 19).replace("T", " ")} ${offset(date)}`;
}

/** The time of today, else also the date. */
export function clock(date: Date): string {
  const iso = shift(date).toISOString();
  const today = shift(new Date()).toISOString().slice(0, 10) === iso.slice(0, 10);
  return today ? iso.slice(11, 19) : iso.slice(0, 16).replace("T", " ");
}

export function Time({ at }: { at: string | Date }) {
  const date = typeof at === "string" ? new Date(at) : at;
  return (
    <time dateTime={date.toISOString()} title={fully(date)}>
      {clock(date)}
    </time>
  );
}

/** Converts the value of a `datetime-local` field, which is in the selected time zone. Returns "" for an empty field. */
export function parseLocalTime(value: string): string {
  const date = new Date(preferences.zone === "utc" ? `${value}Z` : value);
  return Number.isNaN(date.getTime()) ? "" : date.toISOString();
}

/** Returns the value of a `datetime-local` field for a time. */
export function formatLocalTime(time: string): string {
  return shift(new Date(time)).toISOString().slice(0, 16);
}

export function zoneName(): string {
  return preferences.zone === "utc" ? "UTC" : Intl.DateTimeFormat().resolvedOptions().timeZone;
}

/** Returns the current time, and renders again at this interval. */
export function useNow(intervalMillis: number): number {
  const [, redraw] = useState({});
  useEffect(() => {
    const timer = setInterval(() => redraw({}), intervalMillis);
    return () => clearInterval(timer);
  }, [intervalMillis]);
  return Date.now();
}

export function Ago({ at }: { at: string }) {
  const now = useNow(5_000);
  const date = new Date(at);
  return (
    <time dateTime={at} title={fully(date)}>
      {t.ago(span(Math.max(0, now - date.getTime())))}
    </time>
  );
}

/** A length of time in its largest unit. */
export function span(millis: number): string {
  const seconds = Math.round(millis / 1000);
  if (seconds < 60) return t.seconds(seconds);
  if (seconds < 3600) return t.minutes(Math.round(seconds / 60));
  if (millis < 2 * DAY) return t.hours(Math.round(seconds / 3600));
  return t.days(Math.round(millis / DAY));
}

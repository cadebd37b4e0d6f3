import { at } from "../components/here";

export function Brand() {
  return (
    <a class="brand" href={at.home}>
      <svg viewBox="0 0 32 32" width="24" height="24" aria-hidden="true">
        <rect width="32" height="32" rx="8" fill="var(--accent)" />
        <path
          d="M7 20c3 0 3-8 6-8s3 8 6 8 3-8 6-8"
          fill="none"
          stroke="var(--on-accent)"
          stroke-width="3"
          stroke-linecap="round"
        />
      </svg>
      Attune
    </a>
  );
}

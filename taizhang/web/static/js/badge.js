// Fetches the length of the to-do list where the server no longer had it. If that fails, the badge has no number.
export async function enhance(badge) {
  // A redirect leads to a step of signing in. Opening that again would replace the secret of an authenticator app.
  const response = await fetch(badge.dataset.badge, { redirect: "manual" }).catch(() => null);
  const count = Number(await response?.text().catch(() => ""));
  badge.textContent = count > 99 ? "99+" : count || "";
  const decisions = response?.headers.get("X-Decisions");
  if (!decisions) return;
  for (const link of document.querySelectorAll("[data-decisions]")) link.dataset.decisions = decisions;
}

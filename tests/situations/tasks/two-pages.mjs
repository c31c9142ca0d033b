// One click on each of two pages; only the second one is waited for.
export default async function (page) {
    await page.goto('/');
    await page.getByRole('button', { name: 'Go' }).click();
    await page.waitForTimeout(150);
    await page.goto('/second');
    await page.getByRole('button', { name: 'Go' }).click();
    await page.getByText('Done').waitFor();
}

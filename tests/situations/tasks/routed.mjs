// It keeps pictures out and lets all else pass, as tests do to be quick.
export default async function (page) {
    await page.route('**/*', (route) => route.request().resourceType() === 'image' ? route.abort() : route.continue());
    await page.goto('/');
    await page.getByRole('button', { name: 'Go' }).click();
    await page.getByText('Done').waitFor();
}
